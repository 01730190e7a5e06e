drop schema if exists model cascade;
create schema model;
set search_path = model;

create table customer (id bigint primary key, email text, email_index bytea);
create table invoice (id bigint primary key, holder text, iban bytea, note text);
create table member (id bigint primary key, email text, email_index bytea, email_index_next bytea,
  alias text, alias_index bytea);
create unique index on member (email_index) where email_index is not null;
create unique index on member (email_index_next) where email_index_next is not null;
create table guest (id bigint primary key, email text, email_index bytea, alias text, alias_index bytea);
create unique index on guest (email_index) where email_index is not null;
create table backup (number int, name text, generation bigint, document bytea, created_at timestamptz);

-- The store reads the time with these functions. They hide PostgreSQL's own if pg_catalog comes last in the path.
create table clock as select interval '0' as ahead;
create function now() returns timestamptz stable language sql
  as 'select pg_catalog.now() + ahead from model.clock';
create function clock_timestamp() returns timestamptz language sql
  as 'select pg_catalog.clock_timestamp() + ahead from model.clock';

-- Ciphertexts and indexes begin with one byte and the ID of their key.
create function key_id(stored bytea) returns bigint immutable language sql
  as $$select ('x' || encode(substr(stored, 2, 4), 'hex'))::bit(32)::bigint$$;

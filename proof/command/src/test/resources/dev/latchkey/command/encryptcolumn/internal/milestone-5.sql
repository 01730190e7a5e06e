-- The tables after "Encrypt existing rows" of Milestone 5, on PostgreSQL. This file never changes.
create table club_member (
  id bigint primary key,
  email varchar(191) unique,
  iban varchar(255),
  note varchar(1024) check (length(note) <= 1000),
  nickname varchar(255),
  photo bytea check (octet_length(photo) < 5000000),
  level varchar(255)
);
create table club_guest (id bigint primary key, phone varchar(255));

-- Step 1
alter table club_member alter column email set data type varchar(1431);
alter table club_member add email_index bytea;
create index ix_club_member_email_index on club_member (email_index);

-- Step 3
create unique index uk_club_member_email_index on club_member (email_index);

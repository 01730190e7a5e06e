-- The tables after "Encrypt existing rows" of Milestone 6, on PostgreSQL. This file never changes.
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
alter table club_member alter column iban set data type varchar(1435);
alter table club_member alter column note set data type varchar(1435);
alter table club_member alter column nickname set data type varchar(1435);
alter table club_guest alter column phone set data type varchar(1435);
alter table club_member add if not exists email_index bytea;
create index if not exists "ix_club_member_email_index" on club_member (email_index);

-- Step 3
alter table club_member drop constraint club_member_note_check, drop constraint club_member_photo_check;
create unique index if not exists "club_member_email_key_lk_new" on club_member (email_index);
create index if not exists "club_member_email_key_plain" on club_member (email);
alter table club_member drop constraint if exists "club_member_email_key";
alter table club_member add constraint "club_member_email_key" unique using index "club_member_email_key_lk_new";

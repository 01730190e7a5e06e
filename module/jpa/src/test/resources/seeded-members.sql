insert into member (id, name, email) values (1, 'Seeded', 'seeded@example.com');

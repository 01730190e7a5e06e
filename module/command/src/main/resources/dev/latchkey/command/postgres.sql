-- Run this in the database @database@. The first role owns all tables, and cannot log in.
CREATE ROLE @name@_owner NOLOGIN;
GRANT ALL ON DATABASE "@database@" TO @name@_owner;
GRANT ALL ON SCHEMA public TO @name@_owner;

-- Vault logs in as this user to create all others, and changes its password in the next step.
CREATE ROLE @name@_vault LOGIN CREATEROLE PASSWORD 'CHANGE-ME';
GRANT @name@_owner TO @name@_vault WITH ADMIN OPTION;

-- If there are tables that belong to another user:
-- REASSIGN OWNED BY that_user TO @name@_owner;

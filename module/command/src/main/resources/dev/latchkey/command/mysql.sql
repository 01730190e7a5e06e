-- Vault logs in as this user to create all others, and changes its password in the next step.
CREATE USER '@name@_vault'@'%' IDENTIFIED BY 'CHANGE-ME';
GRANT CREATE USER ON *.* TO '@name@_vault'@'%';
GRANT ALL PRIVILEGES ON `@database@`.* TO '@name@_vault'@'%' WITH GRANT OPTION;

Makefile
DB_PASSWORD ?= c4naryXq7Zt9LmW2vKp8RbN5hJd3FgY6
run:
	java -Dkey=$(KEY)

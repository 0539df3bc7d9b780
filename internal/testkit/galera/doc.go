// Package galera runs a real cluster of MariaDB servers for tests, on Linux. A test that uses it is a long one, and needs
// "galera": Debian's packages mariadb-server and galera-4.
package galera

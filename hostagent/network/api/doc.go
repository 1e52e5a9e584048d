// Package api is the way of guests to the cloud's API: a name in every VPC that leads to a port in
// its namespace. What comes there goes to a server on the host's own connection, unread, as guests
// speak TLS with the server itself.
package api

// Package console is the web console. It serves pages on the API's port, and lets them call the API.
//
// A browser has no access keys, only a cookie with temporary credentials. The console signs the browser's requests with
// those credentials, and the API handles them like any other request. A page therefore has exactly its user's
// permissions.
package console

//go:generate go run ./generate

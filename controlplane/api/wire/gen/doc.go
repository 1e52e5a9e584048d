// Package gen holds the request and response types of the EC2 actions that Mica
// answers, and the names of all that EC2 has. Everything but this file is
// generated from Amazon's API models (models/) and the lists in members/: types and members are named as
// the models name them, scalars are pointers, and each type knows how to read
// itself from a request (DecodeQuery) or append itself to an answer (AppendXML).
//
// A new action is a line in members/SERVICE.txt and a "make generate", which also writes a constant for
// each value of an enumeration that the code of controlplane names.
package gen

//go:generate go run github.com/micacloud/mica/controlplane/api/wire/internal/generate -services services.txt -out .

// Package agentpb is the Go code of the .proto files, made by go generate.
package agentpb

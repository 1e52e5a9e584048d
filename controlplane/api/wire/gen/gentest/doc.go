// Package gentest compares the generated types of all services with botocore, in one test binary.
package gentest

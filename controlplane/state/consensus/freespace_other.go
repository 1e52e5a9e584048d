//go:build !linux

package consensus

import "errors"

// freeSpace measures nothing on systems that run only the client.
func freeSpace(string) (int64, error) { return 0, errors.ErrUnsupported }

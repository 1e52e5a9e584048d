package filelock

import (
	"errors"
	"os"
)

const exclusive, shared, nonblocking, unlock = 0, 0, 0, 0

// flock always fails. The client for Windows imports this package for the server's types, and takes no locks.
func flock(*os.File, int) error { return errors.ErrUnsupported }

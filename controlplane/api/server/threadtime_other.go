//go:build !linux

package server

import "time"

// threadTime measures nothing on systems that run only the client.
func threadTime() time.Duration { return 0 }

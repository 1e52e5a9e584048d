package main

import (
	"errors"
	"io"
	"net"
	"runtime"
	"syscall"
	"time"
)

// receive closes each connection after it has read all of its data.
func receive(address string) {
	listener, err := net.Listen("tcp4", address)
	check(err)
	for {
		conn, err := listener.Accept()
		check(err)
		go func() {
			defer conn.Close()
			for buf := make([]byte, 256<<10); ; {
				_, err := conn.Read(buf)
				if err == io.EOF {
					return
				}
				check(err)
			}
		}()
	}
}

// send returns the time until the receiver has read everything.
func send(address string, mib int) time.Duration {
	buf := make([]byte, 1<<20)
	var all []func()
	for range runtime.NumCPU() {
		conn := dial(address)
		all = append(all, func() {
			for range mib / runtime.NumCPU() {
				_, err := conn.Write(buf)
				check(err)
			}
			check(conn.CloseWrite())
			_, err := io.ReadAll(conn)
			check(err)
		})
	}
	return together(all)
}

// dial waits for a receiver that has just been started.
func dial(address string) *net.TCPConn {
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		conn, err := net.Dial("tcp4", address)
		if !errors.Is(err, syscall.ECONNREFUSED) || time.Now().After(deadline) {
			check(err)
			return conn.(*net.TCPConn)
		}
	}
}

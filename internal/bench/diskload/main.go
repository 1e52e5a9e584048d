// Command diskload runs in a guest of the benchmarks. It writes and reads 256 MiB of a disk, well behind its partitions, past the
// guest's cache, and prints how long that took.
//
//	diskload DEVICE random|sequential
package main

import (
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"syscall"
	"time"
)

const from, span = 512 << 20, 256 << 20

func main() {
	size, count, block := 1<<20, span>>20, func(n int) int { return n }
	if os.Args[2] == "random" {
		size, count, block = 4096, 400, func(int) int { return rand.IntN(span / 4096) }
	}
	disk, err := os.OpenFile(os.Args[1], os.O_RDWR|syscall.O_DIRECT, 0)
	if err != nil {
		log.Fatal(err)
	}
	buf, err := syscall.Mmap(-1, 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE) // aligned
	if err != nil {
		log.Fatal(err)
	}
	for i := range buf {
		buf[i] = byte(i)
	}
	began := time.Now()
	for _, op := range []func([]byte, int64) (int, error){disk.WriteAt, disk.ReadAt} {
		for n := range count {
			if _, err := op(buf, int64(from+block(n)*size)); err != nil {
				log.Fatal(err)
			}
		}
	}
	fmt.Println(time.Since(began))
}

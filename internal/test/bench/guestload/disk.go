package main

import (
	"math/rand/v2"
	"os"
	"syscall"
	"time"
)

const (
	// The load uses span bytes of the disk, starting well after its partitions.
	from, span             = 512 << 20, 256 << 20
	smallBlock, largeBlock = 4 << 10, 1 << 20
	// parallelRequests is the queue depth of the parallel load: four requests for each of four vCPUs.
	parallelRequests = 16
)

func randomBlock(int) int { return rand.IntN(span / smallBlock) }

// diskIO makes each worker write count blocks and then read count blocks, bypassing the guest's cache.
// block returns the number of a worker's nth block.
func diskIO(device string, workers, size, count int, block func(n int) int) time.Duration {
	disk, err := os.OpenFile(device, os.O_RDWR|syscall.O_DIRECT, 0)
	check(err)
	var all []func()
	for range workers {
		// Direct I/O needs an aligned buffer.
		buf, err := syscall.Mmap(-1, 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
		check(err)
		for i := range buf {
			buf[i] = byte(i)
		}
		all = append(all, func() {
			for _, op := range []func([]byte, int64) (int, error){disk.WriteAt, disk.ReadAt} {
				for n := range count {
					_, err := op(buf, int64(from+block(n)*size))
					check(err)
				}
			}
		})
	}
	return together(all)
}

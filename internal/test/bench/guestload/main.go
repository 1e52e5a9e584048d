// Command guestload generates disk and network load in a guest of the benchmarks. It prints how long the work took.
//
//	guestload random|sequential DEVICE    write and read with one request at a time
//	guestload parallel DEVICE COUNT       COUNT random 4 KiB writes and as many reads, from all vCPUs at once
//	guestload receive ADDRESS             accept TCP connections and discard their data, without end
//	guestload send ADDRESS MIB            send MIB mebibytes in total, over one TCP connection for each vCPU
package main

import (
	"fmt"
	"log"
	"os"
	"strconv"
	"sync"
	"time"
)

func main() {
	if len(os.Args) < 3 {
		log.Fatal("usage: guestload random|sequential|parallel|receive|send TARGET [AMOUNT]")
	}
	switch mode, target := os.Args[1], os.Args[2]; mode {
	case "random":
		fmt.Println(diskIO(target, 1, smallBlock, 400, randomBlock))
	case "sequential":
		fmt.Println(diskIO(target, 1, largeBlock, span/largeBlock, func(n int) int { return n }))
	case "parallel":
		fmt.Println(diskIO(target, parallelRequests, smallBlock, amount()/parallelRequests, randomBlock))
	case "receive":
		receive(target)
	case "send":
		fmt.Println(send(target, amount()))
	default:
		log.Fatalf("unknown mode %q", mode)
	}
}

func amount() int {
	n, err := strconv.Atoi(os.Args[len(os.Args)-1])
	check(err)
	return n
}

// together runs the functions concurrently and returns the time until the last one has ended.
func together(workers []func()) time.Duration {
	var all sync.WaitGroup
	began := time.Now()
	for _, work := range workers {
		all.Go(work)
	}
	all.Wait()
	return time.Since(began)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

package main

import (
	"context"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// benchZone is a public zone behind the DNS listener, and a client that asks for each of its names in turn.
type benchZone struct {
	db        *store.Memory
	client    net.Conn
	questions [][]byte
	next      int
	answer    [dns.MinMsgSize]byte
}

func benchRecord(i int, ttl int64) *model.RecordSet {
	name := fmt.Sprintf("host-%05d.example.test.", i)
	return &model.RecordSet{ID: model.RecordSetID("Z", name, "A", ""), Zone: "Z", Name: name, Type: "A", TTL: ttl, Values: []string{"10.0.0.1"}}
}

// newBenchZone serves a zone until ctx ends.
func newBenchZone(ctx context.Context, records int) (*benchZone, error) {
	z := &benchZone{db: store.NewMemory()}
	const apex = "example.test."
	sets := []*model.RecordSet{{
		ID: model.RecordSetID("Z", apex, "SOA", ""), Zone: "Z", Name: apex, Type: "SOA", Values: []string{"ns.test. hostmaster.test. 1 2 3 4 5"},
	}}
	for i := range records {
		sets = append(sets, benchRecord(i, 60))
		question, err := new(dns.Msg).SetQuestion(sets[i+1].Name, dns.TypeA).Pack()
		if err != nil {
			return nil, err
		}
		z.questions = append(z.questions, question)
	}
	err := z.db.Update(ctx, store.Meta{}, func(tx *store.Tx) error {
		for _, set := range sets {
			if err := store.RecordSets.Put(tx, set); err != nil {
				return err
			}
		}
		return store.HostedZones.Put(tx, &model.HostedZone{ID: "Z", Name: apex})
	})
	if err != nil {
		return nil, err
	}
	udp, tcp, err := nameserver.Listen("127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	go func() { _ = (&nameserver.Server{DB: z.db}).Serve(ctx, udp, tcp) }() // the client notices a failure
	if z.client, err = net.Dial("udp", udp.LocalAddr().String()); err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { z.client.Close() })
	return z, nil
}

func (z *benchZone) ask() error {
	_ = z.client.SetDeadline(time.Now().Add(time.Minute)) // if it fails, so does the write
	z.next = (z.next + 7) % len(z.questions)              // 7 divides neither size, so every name has its turn
	if _, err := z.client.Write(z.questions[z.next]); err != nil {
		return err
	}
	n, err := z.client.Read(z.answer[:])
	if answers := z.answer[7]; err == nil && (n < 12 || answers != 1) { // the low byte of the header's ANCOUNT
		return fmt.Errorf("the answer has no address: %x", z.answer[:n])
	}
	return err
}

// change writes a record set, and asks a question, which then finds the listener's cache empty.
func (z *benchZone) change() error {
	err := z.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		return store.RecordSets.Put(tx, benchRecord(z.next, time.Now().UnixMicro()%1e9))
	})
	if err != nil {
		return err
	}
	return z.ask()
}

// zoneRates compares how often an operation runs in a second in a zone of 10,000 records and in a zone of 10. The zones take
// turns, so that other load on the machine affects both.
func zoneRates(operation func(*benchZone) error) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, quick bool) (large, small float64, err error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		sizes, rounds, perRound := [2]int{10_000, 10}, 41, 2500
		if quick {
			sizes[0], rounds, perRound = 100, 1, 100
		}
		var zones [2]*benchZone
		var rates [2][]float64
		for i, size := range sizes {
			if zones[i], err = newBenchZone(ctx, size); err != nil {
				return 0, 0, err
			}
		}
		for range rounds {
			for i, z := range zones {
				began := time.Now()
				for range perRound {
					if err := operation(z); err != nil {
						return 0, 0, err
					}
				}
				rates[i] = append(rates[i], float64(perRound)/time.Since(began).Seconds())
			}
		}
		slices.Sort(rates[0])
		slices.Sort(rates[1])
		return rates[0][rounds/2], rates[1][rounds/2], nil
	}
}

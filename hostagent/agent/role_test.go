package agent

import (
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc"
)

func TestAGuestWaitsOnlyForTheFirstSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, conn := serverClient{&Agent{created: time.Now()}}, new(grpc.ClientConn)
		time.AfterFunc(time.Second, func() { a.controlConn.Store(conn) })
		if a.awaitConn(t.Context()) != conn {
			t.Error("a request right after the start did not wait for the session")
		}

		time.Sleep(firstSessionWait)
		a.controlConn.Store(nil)
		if began := time.Now(); a.awaitConn(t.Context()) != nil || time.Since(began) > 0 {
			t.Error("a later request has waited")
		}
	})
}

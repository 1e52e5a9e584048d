package agent

import (
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc"
)

func TestAGuestWaitsOnlyForTheFirstSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, conn := leader{&Agent{created: time.Now()}}, new(grpc.ClientConn)
		time.AfterFunc(time.Second, func() { a.control.Store(conn) })
		if a.awaitControl(t.Context()) != conn {
			t.Error("a request right after the start did not wait for the session")
		}

		time.Sleep(firstSession)
		a.control.Store(nil)
		if began := time.Now(); a.awaitControl(t.Context()) != nil || time.Since(began) > 0 {
			t.Error("a later request has waited")
		}
	})
}

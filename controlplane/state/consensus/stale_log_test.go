package consensus_test

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/consensus/simdisk"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestAServerStartsWithALogThatEndsBeforeItsSnapshot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk := new(simdisk.Disk)
		run := func(then func(*consensus.Node)) {
			n, err := consensus.Open(consensus.Config{
				ID: "s1", Bootstrap: true, Storage: disk.Open(), Logger: slog.New(slog.DiscardHandler), Fatal: func(err error) { t.Error(err) },
			})
			require.NoError(t, err)
			defer n.Close()

			time.Sleep(10 * time.Second) // it elects itself
			for range 5 {
				require.NoError(t, n.Update(t.Context(), store.Meta{}, func(*store.Tx) error { return nil }))
			}
			then(n)
		}

		run(func(n *consensus.Node) { require.NoError(t, n.Snapshot()) })

		logs := disk.Open().Logs
		last, err := logs.LastIndex()
		require.NoError(t, err)
		require.NoError(t, logs.DeleteRange(last-2, last))

		run(func(*consensus.Node) {})
	})
}

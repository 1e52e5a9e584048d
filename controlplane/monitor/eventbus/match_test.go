package eventbus

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func longPattern(n int) string {
	return fmt.Sprintf(`{"source":["app%d%s"]}`, n, strings.Repeat("x", 4070))
}

func TestThePatternsOfSeveralFullAccountsStayCompiled(t *testing.T) {
	for n := range 4 * 300 {
		_, err := compile(longPattern(n))
		require.NoError(t, err)
	}

	if _, found := compiled.Find(longPattern(0)); !found {
		t.Error("the first pattern was evicted")
	}
}

func TestAwaitsCallCompilesAnUnrelatedPatternOnlyOnce(t *testing.T) {
	unrelated := longPattern(-1)
	db := Wrap(store.NewMemory())
	put(t, db, func(tx *store.Tx) error {
		return store.EventRules.Put(tx, rule("r", unrelated, owned.ARNOf("sqs", "q")))
	})

	for _, action := range []string{"RunInstances", "StopInstances"} {
		compiled.Forget(unrelated)
		if AwaitsCall(db.Stale(), owned, "ec2", action) {
			t.Errorf("the rule awaits %s", action)
		}
	}

	if _, found := compiled.Find(unrelated); found {
		t.Error("the second call compiled the pattern again")
	}
}

package repository

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestOneOfSeveralCloudsBecomesTheOwner(t *testing.T) {
	dir, ctx := t.TempDir(), t.Context()
	r := open(t, dir, "")
	errs := make([]error, 8)
	var all sync.WaitGroup
	for n := range errs {
		all.Go(func() { errs[n] = r.SetOwner(ctx, fmt.Sprint(n), "") })
	}
	all.Wait()
	owner, err := r.Owner(ctx)
	for n, got := range errs {
		if won := fmt.Sprint(n) == owner; err != nil || won != (got == nil) || (!won && !errors.Is(got, ErrForeign)) {
			t.Errorf("cloud %d got %v, and the owner is %q, %v", n, got, owner, err)
		}
	}
	if err := r.SetOwner(ctx, "heir", "not the owner"); !errors.Is(err, ErrForeign) {
		t.Errorf("with a wrong predecessor: %v", err)
	}
	if err := errors.Join(r.SetOwner(ctx, "heir", owner), r.CheckOwner(ctx, "heir")); err != nil {
		t.Error(err)
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, ownerFile), []byte(`{"own`), 0o600))
	if r.CheckOwner(ctx, "heir") == nil || r.SetOwner(ctx, "heir", "") != nil {
		t.Error("a damaged owner file must name nobody, and be replaceable")
	}
}

package engine

import (
	"bytes"
	"testing"

	"github.com/versity/versitygw/backend"

	"github.com/micacloud/mica/internal/test/require"
)

func TestTheSizesOfManyPartsFitIntoAnAttribute(t *testing.T) {
	parts, dir := backend.MpUploadMetadata{UploadID: "id"}, t.TempDir()
	for n := range int64(maxParts) {
		parts.Parts = append(parts.Parts, (n+1)<<23)
	}
	parts.Parts[maxParts-1] -= 1000
	want, _ := backend.MarshalMpUploadMetadata(parts, false)
	require.NoError(t, (attributes{}).StoreAttribute(nil, dir, "", attrParts, want))
	if got, stored := attribute(dir, attrParts), attribute(dir, attrPartRuns); !bytes.Equal([]byte(got), want) || len(stored) > 100 {
		t.Errorf("the parts changed, or take too much space: %s", stored)
	}
}

package repository

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzPiece(f *testing.F) {
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		p, err := decodePiece([]byte(text))
		if err != nil {
			return
		}
		if _, err := decodePiece(p.encode()); err != nil {
			t.Errorf("a piece that was read cannot be written again: %v", err)
		}
	}, string((&piece{[]string{"snap-1", strings.Repeat("x", 255)}, []uint16{0, 1, 2}}).encode()))
}

package uefivars

import (
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzVariables(f *testing.F) {
	all := []Variable{{Name: PlatformKey, Data: []byte("key")}}
	packed, err := Pack(all)
	flash, flashErr := WriteFlash(emptyFlash(), all)
	if err != nil || flashErr != nil {
		f.Fatal(err, flashErr)
	}
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		if all, err := Unpack([]byte(text)); err == nil {
			_, _ = WriteFlash(emptyFlash(), all)
		}
		_, _ = ReadFlash([]byte(text))
	}, string(packed), string(flash))
}

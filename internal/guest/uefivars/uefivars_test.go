package uefivars

import (
	"encoding/binary"
	"hash/crc32"
	"os"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// emptyFlash returns a small version of the empty variable store in a firmware package.
func emptyFlash() []byte {
	const head, size = 72, 4096
	b := make([]byte, size)
	for i := range b {
		b[i] = 0xFF
	}
	clear(b[:head+storeHead])
	copy(b[volumeSignedAt:], volumeSignature)
	binary.LittleEndian.PutUint16(b[volumeHeadAt:], head)
	copy(b[head:], authenticated)
	binary.LittleEndian.PutUint32(b[head+storeSizeAt:], size-head)
	binary.LittleEndian.PutUint16(b[head+storeStateAt:], 0xFE5A)
	return b
}

var (
	global = [16]byte{0x61, 0xdf, 0xe4, 0x8b, 0xca, 0x93, 0xd2, 0x11, 0xaa, 0x0d, 0x00, 0xe0, 0x98, 0x03, 0x2b, 0x8c}
	some   = []Variable{
		{Name: "BootOrder", Vendor: global, Attributes: 7, Data: []byte{1, 0, 0, 0}},
		{Name: PlatformKey, Vendor: global, Attributes: 0x27, Data: []byte("a list of signatures"), Time: [16]byte{0xe7, 7, 1, 1}},
		{Name: "Gerät", Vendor: [16]byte{1}, Attributes: 7, Data: []byte{}},
	}
)

func TestBothFormsKeepVariables(t *testing.T) {
	packed, err := Pack(some)
	require.NoError(t, err)
	got, err := Unpack(packed)
	require.NoError(t, err)
	flash, err := WriteFlash(emptyFlash(), got)
	require.NoError(t, err)
	if got, err = ReadFlash(flash); err != nil || !reflect.DeepEqual(got, some) {
		t.Errorf("%+v, %v", got, err)
	}
	if !HasPlatformKey(got) || HasPlatformKey(got[:1]) {
		t.Error("the platform key is not seen, or one that is not there")
	}
}

// TestOlderContentsAreNotRead covers updates, for which the firmware appends the variable's new value and marks the
// previous value as obsolete.
func TestOlderContentsAreNotRead(t *testing.T) {
	order := some[0]
	next := order
	next.Data = []byte{2, 0}
	flash, err := WriteFlash(emptyFlash(), []Variable{order, some[1], next})
	require.NoError(t, err)
	state := &flash[72+storeHead+2]
	for _, c := range []struct {
		state byte
		want  []Variable
	}{{added & beingMoved, []Variable{next, some[1]}}, {added & beingMoved & 0xFD, []Variable{some[1], next}}} {
		*state = c.state
		if got, err := ReadFlash(flash); err != nil || !reflect.DeepEqual(got, c.want) {
			t.Errorf("with state %x: %+v, %v", c.state, got, err)
		}
	}
}

func TestNoRoom(t *testing.T) {
	if _, err := WriteFlash(emptyFlash(), []Variable{{Name: "long", Attributes: 7, Data: make([]byte, 4000)}}); err == nil || !strings.Contains(err.Error(), `not enough space for the variable "long"`) {
		t.Error(err)
	}
}

// TestDamaged checks that any input is either parsed or refused.
func TestDamaged(t *testing.T) {
	packed, err := Pack(some)
	require.NoError(t, err)
	flash, err := WriteFlash(emptyFlash(), some)
	require.NoError(t, err)
	rapid.Check(t, func(t *rapid.T) {
		b := append([]byte{}, packed...)
		for range rapid.IntRange(1, 4).Draw(t, "changes") {
			b[rapid.IntRange(ec2Head, len(b)-1).Draw(t, "at")] = rapid.Byte().Draw(t, "byte")
		}
		b = b[:rapid.IntRange(0, len(b)).Draw(t, "length")]
		if len(b) >= ec2Head { // else the checksum is all that is tested
			binary.LittleEndian.PutUint32(b[len(magic):], crc32.Checksum(b[len(magic)+4:], castagnoli))
		}
		_, _ = Unpack(b)
		f := append([]byte{}, flash...)
		for range rapid.IntRange(1, 4).Draw(t, "changes") {
			f[rapid.IntRange(0, 400).Draw(t, "at")] = rapid.Byte().Draw(t, "byte")
		}
		_, _ = ReadFlash(f[:rapid.IntRange(0, len(f)).Draw(t, "length")])
	})
	for _, bad := range []string{"", "AMZNUEFI", "AMZNUEF1xxxxxxxxxxx", magic + "\x00\x00\x00\x00\x00\x00\x00\x00"} {
		if _, err := Unpack([]byte(bad)); err == nil {
			t.Errorf("%q is read", bad)
		}
	}
}

// TestTheHostsFirmware reads the installed firmware's variable store, which has the distribution's keys, and writes it
// with other keys.
func TestTheHostsFirmware(t *testing.T) {
	flash, err := os.ReadFile("/usr/share/OVMF/OVMF_VARS_4M.ms.fd")
	if err != nil {
		testkit.Skip(t, "needs the package ovmf")
	}
	have, err := ReadFlash(flash)
	if err != nil || !HasPlatformKey(have) {
		t.Fatalf("%d variables, %v", len(have), err)
	}
	packed, err := Pack(have)
	require.NoError(t, err)
	if len(packed) > maxPacked {
		t.Errorf("it takes %d bytes", len(packed))
	}
	again, err := WriteFlash(flash, have)
	require.NoError(t, err)
	if got, err := ReadFlash(again); err != nil || !reflect.DeepEqual(got, have) {
		t.Errorf("written again it has %d variables, %v", len(got), err)
	}
}

package uefivars

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"unicode/utf16"
)

// The flash is a firmware volume (UEFI Platform Initialization, volume 3) with a variable store, as defined in EDK II's
// MdeModulePkg/Include/Guid/VariableFormat.h. Numbers are little-endian, and each variable is aligned to four bytes.
const (
	volumeSignature = "_FVH"
	volumeSignedAt  = 40 // in the volume's header
	volumeHeadAt    = 48 // the length of that header

	storeHead     = 28
	storeSizeAt   = 16
	storeStateAt  = 20 // formatted and healthy
	variableHead  = 60
	variableStart = 0x55AA

	added      = 0x3F
	beingMoved = 0xFE // cleared in a variable's state while its replacement is being written
)

// authenticated is the GUID of a store whose variables may be signed.
var authenticated = []byte{0x78, 0x2c, 0xf3, 0xaa, 0x7b, 0x94, 0x9a, 0x43, 0xa1, 0x80, 0x2e, 0x14, 0x4e, 0xc3, 0x77, 0x92}

// storeIn returns a flash's variable store, from its header on.
func storeIn(flash []byte) ([]byte, error) {
	if len(flash) < volumeHeadAt+2 || string(flash[volumeSignedAt:volumeSignedAt+4]) != volumeSignature {
		return nil, errors.New("not a UEFI variable store: no firmware volume found")
	}
	at := int(binary.LittleEndian.Uint16(flash[volumeHeadAt:]))
	if at+storeHead > len(flash) || !slices.Equal(flash[at:at+16], authenticated) {
		return nil, errors.New("unsupported UEFI variable store format")
	}
	size := int(binary.LittleEndian.Uint32(flash[at+storeSizeAt:]))
	if size < storeHead || size > len(flash)-at || binary.LittleEndian.Uint16(flash[at+storeStateAt:]) != 0xFE5A {
		return nil, errors.New("the UEFI variable store is damaged")
	}
	return flash[at : at+size : at+size], nil
}

// HeadSize is how much of a flash Blank needs.
const HeadSize = 4096

// Blank reports whether the firmware has yet to format a flash.
func Blank(flash []byte) bool {
	return len(flash) >= HeadSize && !slices.ContainsFunc(flash[:HeadSize], func(b byte) bool { return b != 0 })
}

// ReadFlash returns the variables that are in a guest's flash now, in their order.
func ReadFlash(flash []byte) ([]Variable, error) {
	if Blank(flash) {
		return nil, nil
	}
	store, err := storeIn(flash)
	if err != nil {
		return nil, err
	}
	var out []Variable
	for at := storeHead; at+variableHead <= len(store) && binary.LittleEndian.Uint16(store[at:]) == variableStart; {
		head := store[at : at+variableHead]
		name, data := length(head[36:]), length(head[40:])
		rest := store[at+variableHead:]
		if name > len(rest) || data > len(rest)-name {
			return nil, errors.New("a variable extends past the end of the UEFI variable store")
		}
		if head[2] == added || head[2] == added&beingMoved {
			v := Variable{
				Name: text(rest[:name]), Data: slices.Clone(rest[name : name+data]), Vendor: [16]byte(head[44:60]),
				Attributes: binary.LittleEndian.Uint32(head[4:]), Time: [16]byte(head[16:32]),
			}
			i := slices.IndexFunc(out, func(o Variable) bool { return o.Name == v.Name && o.Vendor == v.Vendor })
			if i < 0 {
				out = append(out, v)
			} else { // this variable was replacing the earlier copy
				out[i] = v
			}
		}
		at += (variableHead + name + data + 3) &^ 3
	}
	return out, nil
}

// length returns 0 for a length that a power cut left unwritten.
func length(b []byte) int {
	n := binary.LittleEndian.Uint32(b)
	if n == 0xFFFFFFFF {
		return 0
	}
	return int(n)
}

// WriteFlash returns a new guest's flash that contains only these variables.
func WriteFlash(empty []byte, all []Variable) ([]byte, error) {
	out := slices.Clone(empty)
	store, err := storeIn(out)
	if err != nil {
		return nil, err
	}
	at := storeHead
	for i := range store[at:] {
		store[at+i] = 0xFF // the value of erased flash
	}
	for _, v := range all {
		if v.Attributes&NonVolatile == 0 {
			continue // a volatile variable
		}
		name := wide(v.Name)
		if len(store)-at < variableHead+len(name)+len(v.Data) {
			return nil, fmt.Errorf("not enough space for the variable %q", v.Name)
		}
		head := store[at : at+variableHead]
		clear(head)
		binary.LittleEndian.PutUint16(head, variableStart)
		head[2] = added
		binary.LittleEndian.PutUint32(head[4:], v.Attributes)
		copy(head[16:], v.Time[:])
		binary.LittleEndian.PutUint32(head[36:], uint32(len(name)))
		binary.LittleEndian.PutUint32(head[40:], uint32(len(v.Data)))
		copy(head[44:], v.Vendor[:])
		copy(store[at+variableHead:], name)
		copy(store[at+variableHead+len(name):], v.Data)
		at += (variableHead + len(name) + len(v.Data) + 3) &^ 3
		if at > len(store) {
			break
		}
	}
	return out, nil
}

// text decodes a zero-terminated UTF-16 name.
func text(b []byte) string {
	var units []uint16
	for ; len(b) >= 2; b = b[2:] {
		u := binary.LittleEndian.Uint16(b)
		if u == 0 {
			break
		}
		units = append(units, u)
	}
	return string(utf16.Decode(units))
}

func wide(name string) []byte {
	var out []byte
	for _, u := range append(utf16.Encode([]rune(name)), 0) {
		out = binary.LittleEndian.AppendUint16(out, u)
	}
	return out
}

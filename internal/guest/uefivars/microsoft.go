package uefivars

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"encoding/binary"
	"fmt"
	"slices"
)

// certificates are those that Microsoft publishes in github.com/microsoft/secureboot_objects. NOTICE has their licence.
//
//go:embed microsoft/*.der
var certificates embed.FS

// successors are Microsoft's CAs of 2023, each with the variable and the SHA-256 of the CA of 2011 that it replaces.
var successors = []struct{ variable, predecessor, file string }{
	{"KEK", "a1117f516a32cefcba3f2d1ace10a87972fd6bbe8fe0d0b996e09e65d802a503", "kek-2k-ca-2023.der"},
	{"db", "e8e95f0733a55e8bad7be0a1413ee23c51fcea64b3c8fa6a786935fddcc71961", "windows-uefi-ca-2023.der"},
	{"db", "48e99b991f57fc52f76149599bff0a58c47154229b9f8d603ac40d3500248507", "uefi-ca-2023.der"},
	{"db", "48e99b991f57fc52f76149599bff0a58c47154229b9f8d603ac40d3500248507", "option-rom-uefi-ca-2023.der"},
}

// An EFI_SIGNATURE_LIST (UEFI specification, 32.4.1) has a type and three sizes, an optional header, and signatures of equal
// size. Each signature starts with its owner.
const (
	listHead  = 28
	ownerSize = 16
)

var (
	x509List       = []byte{0xa1, 0x59, 0xc0, 0xa5, 0xe4, 0x94, 0xa7, 0x4a, 0x87, 0xb5, 0xab, 0x15, 0x5c, 0x2b, 0xf0, 0x72}
	microsoftOwner = []byte{0xbd, 0x9a, 0xfa, 0x77, 0x59, 0x03, 0x32, 0x4d, 0xbd, 0x60, 0x28, 0xf4, 0xe7, 0x8f, 0x78, 0x4b}
)

// AddMicrosoft2023 returns the variables with Microsoft's CAs of 2023, and whether any was added. A CA is added only beside
// its predecessor, so variables that do not trust Microsoft stay as they are.
func AddMicrosoft2023(all []Variable) (out []Variable, added bool) {
	out = slices.Clone(all)
	for _, s := range successors {
		at := slices.IndexFunc(out, func(v Variable) bool { return v.Name == s.variable })
		if at < 0 {
			continue
		}

		certificate, _ := certificates.ReadFile("microsoft/" + s.file) // a test reads each file
		trusted := out[at].Certificates()
		replaces := slices.ContainsFunc(trusted, func(c []byte) bool { return fmt.Sprintf("%x", sha256.Sum256(c)) == s.predecessor })
		if replaces && !slices.ContainsFunc(trusted, func(c []byte) bool { return bytes.Equal(c, certificate) }) {
			out[at].Data, added = slices.Concat(out[at].Data, signatureList(certificate)), true
		}
	}
	return out, added
}

// Certificates returns the DER certificates in a variable such as db or KEK. It stops at a malformed list.
func (v Variable) Certificates() (all [][]byte) {
	for rest := v.Data; len(rest) >= listHead; {
		size, header, each := length(rest[16:]), length(rest[20:]), length(rest[24:])
		if size < listHead+header || size > len(rest) || each <= ownerSize {
			break
		}
		if bytes.HasPrefix(rest, x509List) {
			for signatures := rest[listHead+header : size]; len(signatures) >= each; signatures = signatures[each:] {
				all = append(all, signatures[ownerSize:each])
			}
		}
		rest = rest[size:]
	}
	return all
}

func signatureList(certificate []byte) []byte {
	list := slices.Clone(x509List)
	for _, size := range []int{listHead + ownerSize + len(certificate), 0, ownerSize + len(certificate)} {
		list = binary.LittleEndian.AppendUint32(list, uint32(size))
	}
	return slices.Concat(list, microsoftOwner, certificate)
}

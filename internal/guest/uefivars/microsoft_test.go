package uefivars

import (
	"bytes"
	"crypto/sha1"
	"crypto/x509"
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func installedVariables(t *testing.T, name string) []Variable {
	t.Helper()
	flash, err := os.ReadFile("/usr/share/OVMF/" + name)
	if err != nil {
		testkit.Skip(t, "needs Debian's ovmf: "+err.Error())
	}
	all, err := ReadFlash(flash)
	require.NoError(t, err)
	return all
}

func TestMicrosoftsCAsOf2023AreAdded(t *testing.T) {
	before := installedVariables(t, "OVMF_VARS_4M.ms.fd")
	after, _ := AddMicrosoft2023(before)

	var trusted []string
	for n, v := range after {
		if !bytes.HasPrefix(v.Data, before[n].Data) {
			t.Errorf("%s has lost some of its content", v.Name)
		}
		for _, der := range v.Certificates() {
			c, err := x509.ParseCertificate(der)
			require.NoError(t, err)
			trusted = append(trusted, fmt.Sprintf("%s %x %s", v.Name, sha1.Sum(der), c.Subject.CommonName))
		}
	}

	// The thumbprints are those of Templates/MicrosoftAndThirdParty.toml in Microsoft's repository.
	for _, want := range []string{
		"KEK 459ab6fb5e284d272d5e3e6abc8ed663829d632b Microsoft Corporation KEK 2K CA 2023",
		"db 45a0fa32604773c82433c3b7d59e7466b3ac0c67 Windows UEFI CA 2023",
		"db b5eeb4a6706048073f0ed296e7f580a790b59eaa Microsoft UEFI CA 2023",
		"db 3fb39e2b8bd183bf9e4594e72183ca60afcd4277 Microsoft Option ROM UEFI CA 2023",
	} {
		if !slices.Contains(trusted, want) {
			t.Errorf("%s is not among %q", want, trusted)
		}
	}
	if _, again := AddMicrosoft2023(after); again {
		t.Error("a CA was added twice")
	}
}

// The lists that Mica appends have the form of those that EDK II's own tool wrote into the template.
func TestSignatureListsAreThoseOfTheFirmware(t *testing.T) {
	all := installedVariables(t, "OVMF_VARS_4M.ms.fd")
	db := all[slices.IndexFunc(all, func(v Variable) bool { return v.Name == "db" })]
	if first := signatureList(db.Certificates()[0]); !bytes.HasPrefix(db.Data, first) {
		t.Errorf("Mica writes %x, and the template has %x", first[:listHead+ownerSize], db.Data[:listHead+ownerSize])
	}
}

func TestOwnKeysGetNoCAsOfMicrosoft(t *testing.T) {
	if _, added := AddMicrosoft2023(installedVariables(t, "OVMF_VARS_4M.snakeoil.fd")); added {
		t.Error("a CA was added to variables that do not trust Microsoft")
	}
}

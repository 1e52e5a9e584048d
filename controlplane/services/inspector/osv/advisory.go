// Package osv reads Debian's and Ubuntu's advisories in the Open Source Vulnerability format, stores them, and matches versions.
package osv

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"

	"pault.ag/go/debian/version"
)

// Advisory is one vulnerability in one source package. Its JSON is stored.
type Advisory struct {
	ID        string // the CVE, if it has one
	Record    string // the ID in OSV
	Summary   string `json:",omitempty"`
	Published time.Time
	Priority  string  `json:",omitempty"` // the distribution's own rating
	Vector    string  `json:",omitempty"` // CVSS
	Score     float64 `json:",omitempty"`
	Ranges    []Range

	covers []string // the CVEs that a notice announces
}

// Range has the versions from Introduced to before Fixed, or to Last. An empty field is no limit.
type Range struct {
	Introduced, Fixed, Last string `json:",omitempty"`
	// Pro says that only subscribers of Ubuntu Pro can install the fixed version.
	Pro bool `json:",omitempty"`
}

// ParseVersion splits a version. It accepts any text, as dpkg does for an installed package.
func ParseVersion(text string) (v version.Version) {
	if epoch, rest, ok := strings.Cut(text, ":"); ok {
		n, _ := strconv.ParseUint(epoch, 10, 31)
		v.Epoch, text = uint(n), rest
	}
	v.Version = text
	if strings.Contains(text, "-") {
		dash := strings.LastIndex(text, "-")
		v.Version, v.Revision = text[:dash], text[dash+1:]
	}
	return v
}

// Compare orders versions as dpkg does.
func Compare(a, b string) int { return version.Compare(ParseVersion(a), ParseVersion(b)) }

// Affects reports whether a version is vulnerable, and returns the range that it is in.
func (a *Advisory) Affects(v string) (_ Range, affected bool) {
	for _, r := range a.Ranges {
		if (r.Introduced == "" || Compare(v, r.Introduced) >= 0) && (r.Fixed == "" || Compare(v, r.Fixed) < 0) && (r.Last == "" || Compare(v, r.Last) <= 0) {
			return r, true
		}
	}
	return Range{}, false
}

var proVersion = regexp.MustCompile(`[+~]esm\d`)

// FromPro reports whether a version of a package comes from Ubuntu Pro's archive.
func FromPro(version string) bool { return proVersion.MatchString(version) }

// Severity returns Inspector's severity. The distribution's rating wins, because it knows how the package was built.
func (a *Advisory) Severity() string {
	switch p := strings.ToUpper(a.Priority); {
	case p == "UNIMPORTANT" || p == "NEGLIGIBLE":
		return "INFORMATIONAL"
	case p == "LOW" || p == "MEDIUM" || p == "HIGH" || p == "CRITICAL":
		return p
	case a.Score >= 9:
		return "CRITICAL"
	case a.Score >= 7:
		return "HIGH"
	case a.Score >= 4:
		return "MEDIUM"
	case a.Score > 0:
		return "LOW"
	}
	return "UNTRIAGED"
}

var (
	otherLinux  = regexp.MustCompile(`^linux-(atm|base|firmware|ftpd|wlan)`)
	guestKernel = regexp.MustCompile(`^linux(-kvm|-aws|-hwe)?(-[\d.]+)?$`)
)

// IsKernel reports whether a source package builds a kernel.
func IsKernel(source string) bool {
	return source == "linux" || (strings.HasPrefix(source, "linux-") && !otherLinux.MatchString(source))
}

// Covers reports whether a source package's advisories are kept. Ubuntu's kernels for other clouds and boards are most of its data.
func Covers(source string) bool { return !IsKernel(source) || guestKernel.MatchString(source) }

// Unpack reads the advisories of a source package.
func Unpack(packed []byte) (all []Advisory, err error) {
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err == nil {
		err = json.NewDecoder(io.LimitReader(z, 256<<20)).Decode(&all)
	}
	return all, err
}

func pack(z *gzip.Writer, all []Advisory) ([]byte, error) {
	var b bytes.Buffer
	z.Reset(&b)
	err := errors.Join(json.NewEncoder(z).Encode(all), z.Close())
	return b.Bytes(), err
}

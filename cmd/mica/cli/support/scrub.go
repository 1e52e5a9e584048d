package support

import (
	"strings"

	"github.com/micacloud/mica/internal/base/lazy"
)

// omitted stands for a value that could be a secret.
const omitted = "(omitted)"

var (
	// A URL ends at a space or a quote. In JSON, an ampersand is an escape sequence.
	anyURL = lazy.Regexp(`\b[a-zA-Z][a-zA-Z0-9+.-]*://(?:[^\s"\\]|\\u[0-9a-f]{4})*`)

	// Go's errors quote their input, and an input that was refused can be a secret in the wrong place.
	quoted = lazy.Regexp(`"(?:[^"\\]|\\.)*"`)

	// Keys and tokens are long words with digits.
	longWord = lazy.Regexp(`[\w+/-]{20,}`)

	resourceID   = lazy.Regexp(`^[a-z][a-z0-9-]*-[0-9a-f]{8,17}(/\d+)?$`) // or a name that ends with one
	domainUUID   = lazy.Regexp(`^(libvirt-)?[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)
	systemPath   = lazy.Regexp(`^/(dev|etc|home|mnt|opt|proc|run|srv|sys|tmp|usr|var)/[\w./:-]*$`)
	shortenedURL = lazy.Regexp(`^\w+://[\w.:\[\]-]*(/\(omitted\))?$`)
)

func harmless(word string) bool {
	return resourceID().MatchString(word) || domainUUID().MatchString(word) || systemPath().MatchString(word) || shortenedURL().MatchString(word)
}

// shortenURLs keeps only the scheme and the host of each URL. Webhooks have their secret in the path, and presigned URLs in the query.
func shortenURLs(text string) string {
	return anyURL().ReplaceAllStringFunc(text, func(url string) string {
		scheme, rest, _ := strings.Cut(url, "://")

		host, after := rest, ""
		if end := strings.IndexAny(rest, "/?#"); end >= 0 {
			host, after = rest[:end], rest[end+1:]
		}
		if strings.Contains(after, "@") { // a password may contain an unescaped slash
			return scheme + "://" + omitted
		}

		host = host[strings.LastIndex(host, "@")+1:]
		if after == "" {
			return scheme + "://" + host
		}
		return scheme + "://" + host + "/" + omitted
	})
}

// scrub removes from an error message whatever could be a secret.
func scrub(text string) string {
	text = shortenURLs(text)

	text = quoted().ReplaceAllStringFunc(text, func(q string) string {
		if harmless(q[1 : len(q)-1]) {
			return q
		}
		return `"` + omitted + `"`
	})

	return longWord().ReplaceAllStringFunc(text, func(word string) string {
		if harmless(word) || !strings.ContainsAny(word, "0123456789") {
			return word
		}
		return omitted
	})
}

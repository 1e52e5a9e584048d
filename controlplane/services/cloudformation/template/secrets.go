package template

import (
	"cmp"
	"encoding/base64"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Masked is shown instead of a secret.
const Masked = "****"

// Masking searches for each form of each secret, so their number is limited.
const (
	maxSecrets     = 5000
	tooManySecrets = "too many values come from NoEcho parameters; use fewer than 800"
)

// Secrets is a set of texts that must not be shown.
type Secrets map[string]bool

// Add adds texts, also in the forms in which messages and JSON quote them.
func (s *Secrets) Add(texts ...string) {
	if *s == nil {
		*s = Secrets{}
	}
	for _, text := range texts {
		if parts := reference.Split(text, -1); len(parts) > 1 { // providers see something else in place of the references
			for _, part := range parts {
				s.Add(strings.TrimSpace(part))
			}
		}
		// Within a longer text in base64, a secret has one of three forms.
		for shift := 0; shift < 3 && len(text) > 5; shift++ {
			encoded := base64.StdEncoding.EncodeToString(append(make([]byte, shift), text...))
			(*s)[encoded[(8*shift+5)/6:8*(shift+len(text))/6]] = true
		}
		for _, quoted := range []string{`"` + text + `"`, strconv.Quote(text), value.JSON(text)} {
			if text != "" {
				(*s)[quoted[1:len(quoted)-1]] = true
			}
		}
	}
}

// In reports whether a value contains a secret.
func (s Secrets) In(v any) bool {
	if len(s) == 0 {
		return false
	}
	text := value.Text(v)
	for secret := range s {
		if mask(text, secret) != text {
			return true
		}
	}
	return false
}

// Mask replaces the secrets in a text.
func (s Secrets) Mask(text string) string {
	if !s.In(text) {
		return text
	}
	longestFirst := func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) }
	for _, secret := range slices.SortedFunc(maps.Keys(s), longestFirst) {
		text = mask(text, secret)
	}
	return text
}

// MaskError is Mask for an error of the API.
func (s Secrets) MaskError(err error) error {
	if errors.Is(err, ErrOverBudget) { // callers look for it, and it quotes nothing
		return err
	}
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		return apierr.WithStatus(e.Status, e.Code, "%s", s.Mask(e.Message))
	}
	return err
}

// mask also finds the beginning of a long secret, because messages cut values off. A very short secret counts only as a
// whole word, because it would be found in every ID.
func mask(text, secret string) string {
	const short, long = 4, 16
	isWord := func(i int) bool { return i >= 0 && i < len(text) && !notAlphanumeric.MatchString(text[i:i+1]) }

	var out strings.Builder
	for at := 0; ; {
		i := strings.Index(text[at:], secret[:min(len(secret), long)])
		if i < 0 {
			return out.String() + text[at:]
		}
		start, n := at+i, 0
		for n < len(secret) && start+n < len(text) && text[start+n] == secret[n] {
			n++
		}
		if n <= short && (isWord(start-1) || isWord(start+n) || strings.Contains(Masked, secret)) {
			out.WriteString(text[at : start+n])
		} else {
			out.WriteString(text[at:start] + Masked)
		}
		at = start + n
	}
}

// encodedSecret marks the result of Fn::Base64 on a text with references to secrets, which are resolved later.
const encodedSecret = "mica-base64"

var reference = regexp.MustCompile(`\{\{resolve:([\w-]+):([^{}]+)\}\}`)

// HasReference reports whether a value has a dynamic reference.
func HasReference(v any) bool { return strings.Contains(value.Text(v), referenceOpening) }

// Refers reports whether some evaluated properties have a dynamic reference, perhaps within the result of Fn::Base64.
func Refers(properties value.Map, wanted string) (found bool) {
	var search func(text string) string
	search = func(text string) string {
		return replaceReferences(text, func(whole, service, name string) string {
			found = found || whole == wanted
			if plain, err := base64.StdEncoding.DecodeString(name); err == nil && service == encodedSecret {
				search(string(plain))
			}
			return whole
		})
	}

	value.Walk(properties, search)
	return found
}

func replaceReferences(text string, replace func(whole, service, name string) string) string {
	if !HasReference(text) {
		return text
	}
	return reference.ReplaceAllStringFunc(text, func(whole string) string {
		parts := reference.FindStringSubmatch(whole)
		return replace(whole, parts[1], parts[2])
	})
}

// Revealer replaces references to secrets with their values, for the duration of one call to a provider.
type Revealer struct {
	// Fetch returns a secret of ssm-secure or secretsmanager.
	Fetch func(service, name string) (string, error)
	// References has the reference of each revealed text.
	References map[string]string
}

// maxReferences is AWS's limit for a template. Here it applies to each resource.
const maxReferences = 60

// Reveal returns a copy of some properties with the values of secrets. A reference that cannot be resolved is left
// unchanged.
func (r *Revealer) Reveal(properties value.Map) (_ value.Map, failure error) {
	if r.References == nil {
		r.References = map[string]string{}
	}
	count := 0
	var reveal func(whole, service, name string) string
	reveal = func(whole, service, name string) (text string) {
		var err error
		count++
		switch {
		case count > maxReferences:
			err = apierr.New("ValidationError", "A resource can have at most %d references to secrets.", maxReferences)
		case service == encodedSecret:
			var plain []byte
			plain, err = base64.StdEncoding.DecodeString(name)
			text = base64.StdEncoding.EncodeToString([]byte(replaceReferences(string(plain), reveal)))
		default:
			text, err = r.Fetch(service, name)
		}
		if err != nil {
			failure = cmp.Or(failure, err)
			return whole
		}
		r.References[text] = whole
		return text
	}
	revealed := value.Walk(properties, func(text string) string { return replaceReferences(text, reveal) })
	return revealed.(value.Map), failure
}

// Conceal puts the references back into a text.
func (r *Revealer) Conceal(text string) string {
	var pairs []string
	for _, secret := range slices.Backward(slices.Sorted(maps.Keys(r.References))) { // a longer secret precedes its beginning
		if secret != "" && mask(text, secret) != text {
			pairs = append(pairs, secret, r.References[secret])
		}
	}
	if pairs == nil {
		return text
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

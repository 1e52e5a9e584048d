package firstrun

import (
	"crypto/rand"
	"crypto/subtle"
	"strings"
	"sync"
	"time"
)

// gate admits the person who can see the machine's screen. Otherwise the first visitor from the LAN would own the cloud.
type gate struct {
	guesses sync.Mutex // makes the attempts wait for each other

	mu      sync.Mutex
	code    string
	session string
}

// codeAlphabet has no characters that look alike on a console. Ten of them are 46 bits.
const (
	codeAlphabet = "3467ACDEFGHJKLMNPQRTUVWXY"
	codeLength   = 10
)

// guessDelay limits guessing to a few attempts a second. A lockout would let a stranger keep the owner out.
const guessDelay = 250 * time.Millisecond

// renew replaces the code.
func (g *gate) renew() {
	code := make([]byte, 0, codeLength)
	for len(code) < codeLength {
		for _, c := range []byte(rand.Text()) {
			if len(code) < codeLength && strings.IndexByte(codeAlphabet, c) >= 0 {
				code = append(code, c)
			}
		}
	}
	g.code = string(code)
}

// currentCode returns the code as the screen shows it.
func (g *gate) currentCode() string {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.code[:codeLength/2] + "-" + g.code[codeLength/2:]
}

// open exchanges the code for a session, which replaces any earlier session. The screen then shows a new code.
func (g *gate) open(typed string) (session string, ok bool) {
	typed = strings.ToUpper(strings.Join(strings.Fields(strings.ReplaceAll(typed, "-", " ")), ""))

	g.guesses.Lock()
	time.Sleep(guessDelay)
	g.guesses.Unlock()

	g.mu.Lock()
	defer g.mu.Unlock()
	if subtle.ConstantTimeCompare([]byte(typed), []byte(g.code)) != 1 {
		return "", false
	}
	g.renew()
	g.session = rand.Text()
	return g.session, true
}

func (g *gate) admits(session string) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.session != "" && subtle.ConstantTimeCompare([]byte(session), []byte(g.session)) == 1
}

func (g *gate) wasOpened() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.session != ""
}

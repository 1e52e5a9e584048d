package logs

import "testing"

func TestPatterns(t *testing.T) {
	const message = `{"level": "ERROR", "text": "disk full", "took": 2.5, "ok": false, "by": null, "hosts": [{"name": "web-1"}]}`
	for text, want := range map[string]bool{
		``: true, `ERROR disk`: true, `error`: false, `ERROR -disk`: false, `-WARN`: true, `?WARN ?full`: true, `?WARN ?slow`: false, `"disk full"`: true, `"full disk"`: false,
		`%web-[0-9]%`: true, `web.1`: false, `{ $.level = ERROR }`: true, `{$.level != "ERR*"}`: false, `{ $.took >= 2.5 && $.took < 3 }`: true, `{ $.took > 2.5 }`: false,
		`{ $.hosts[0].name = %^web% }`: true, `{ $.hosts[1].name NOT EXISTS }`: true, `{ $.by IS NULL && ($.ok IS TRUE || $.took != 1) }`: true, `{ $.hosts IS TRUE }`: false,
	} {
		if p, err := parsePattern(text); err != nil || p.matches(message) != want {
			t.Errorf("%s: %v, want %v", text, err, want)
		}
	}
	for _, text := range []string{`{`, `{ $.a = 1`, `{ ($.a = 1 }`, `{ a = 1 }`, `%(%`, `[a, b`, `[a, = 1]`, `[..., a, ...]`} {
		if _, err := parsePattern(text); err == nil {
			t.Errorf("%s was taken", text)
		}
	}
}

func TestPatternsOfFields(t *testing.T) {
	const message = `10.0.0.7 - amy [10/Oct/2026:13:25:15 +0000] "GET /index.html HTTP/1.1" 404 1534`
	for text, want := range map[string]bool{
		`[]`: true, `[ip, id, user, time, request, status, bytes]`: true, `[a, b, c, d, e, f, g, h]`: false, `[ip = 10.0.*, ...]`: true, `[..., status = 4*, bytes > 1000]`: true,
		`[..., status = 404 || status = 410, bytes < 1000]`: false, `[..., request = "GET *", status != 200, bytes]`: true, `[ip, id, user = bob, ...]`: false, `[ip, rest = "*1534"]`: true,
	} {
		if p, err := parsePattern(text); err != nil || p.matches(message) != want {
			t.Errorf("%s: %v, want %v", text, err, want)
		}
	}
}

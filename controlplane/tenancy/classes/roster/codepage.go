package roster

import (
	"bytes"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A legacy file does not name its code page. General detectors expect prose, and a roster has only a few names. This
// file decodes the names with every candidate, and estimates how surprising each result is. Costs are roughly in bits.

// codePage is a candidate encoding.
type codePage struct {
	name string
	// rarity is added to the cost, so that the more usual of two plausible code pages wins.
	rarity float64
	// alphabets has, for each language, the usual letters outside ASCII with the most frequent first. For Chinese,
	// Japanese and Korean, it has characters that are common in names.
	alphabets []string
	// everyday is the range of first bytes that a double-byte code page gives to its everyday characters.
	everyday [2]byte
}

// rareInWestern has letters of few Western names. Their bytes are frequent letters in Turkish, Czech or Latvian.
const rareInWestern = "ðþýìîâ"

var (
	western  = []string{"üöäßé", "éèëçïêôîâàœ", "íáéóñúü", "ãéçáíôóúêâõ", "øåæöäé", "òàèìùé", "óðáíúþöæý"}
	central  = []string{"łńśóążęćź", "áíšřčěýžéůňúďťľô", "áéóöőíüúű", "ćčšžđ", "ăşţâî"}
	cyrillic = []string{"аоеинврлксмтдйяьпгубічшхюызжфёцэщєїјъ"}
	japanese = []string{"田藤山野川木井村本中小佐原大松高子太郎美一橋島崎岡林伊鈴渡辺加吉石花真希翔健学生"}

	codePages = []codePage{
		{name: "windows-1252", alphabets: western},
		{name: "windows-1250", rarity: 3, alphabets: central},
		{name: "windows-1254", rarity: 3, alphabets: []string{"ıüşçğöİ"}},
		{name: "windows-1257", rarity: 5, alphabets: []string{"ėšūčžąęųį", "āņšēīļūķžčģ"}},
		{name: "iso-8859-2", rarity: 6, alphabets: central},
		{name: "macintosh", rarity: 5, alphabets: western},
		{name: "ibm850", rarity: 5, alphabets: western},
		{name: "windows-1251", rarity: 2, alphabets: cyrillic},
		{name: "koi8-u", rarity: 5, alphabets: cyrillic},
		{name: "ibm866", rarity: 5, alphabets: cyrillic},
		{name: "windows-1253", rarity: 4, alphabets: []string{"αοςνιρτηκπλμυεσίάγδόέήωχύθώβφζξψ"}},
		{name: "windows-1255", rarity: 4, alphabets: []string{"יולראהנמבןשדתכעחקסגפםטזצףץך"}},
		{name: "windows-1256", rarity: 4, alphabets: []string{"اليمرندعحبسوةفهأصخزكجطقتشىإضغثذ"}},
		{name: "windows-874", rarity: 5, alphabets: []string{"ารนิัสม์วกงยทชพเุีดลตอศณบธคจป้่ญภะแขห"}},
		{name: "shift_jis", rarity: 3, alphabets: japanese, everyday: [2]byte{0x88, 0x98}},
		{name: "euc-jp", rarity: 6, alphabets: japanese, everyday: [2]byte{0xb0, 0xcf}},
		{name: "gb18030", rarity: 3, everyday: [2]byte{0xb0, 0xd7},
			alphabets: []string{"王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁文明华伟小子宇佳欣雨学生"}},
		{name: "big5", rarity: 3, everyday: [2]byte{0xa4, 0xc6},
			alphabets: []string{"陳林黃張李王吳劉蔡楊許鄭謝洪郭邱曾廖賴徐周文明家志怡雅婷俊宇小學生"}},
		{name: "euc-kr", rarity: 3, everyday: [2]byte{0xb0, 0xc8},
			alphabets: []string{"김이박최정강조윤장임한오서신권황안송홍민지현수준영우진은연성동희학생"}},
	}
)

func isASCII(text string) bool {
	return !strings.ContainsFunc(text, func(c rune) bool { return c >= utf8.RuneSelf })
}

// guessCodePage returns the code page in which a file reads most like a list of names.
func guessCodePage(data []byte) (name string) {
	const sampleBytes = 8 << 10
	var sample []byte
	// None of these separators can be the second byte of a character.
	for cell := range bytes.FieldsFuncSeq(data, func(c rune) bool { return strings.ContainsRune(",;\t\r\n\"", c) }) {
		if len(sample)+len(cell) < sampleBytes && !isASCII(string(cell)) {
			sample = append(append(sample, cell...), '\n')
		}
	}
	lowest := math.Inf(1)
	for _, p := range codePages {
		text, _ := encodingNamed(p.name).NewDecoder().String(string(sample)) // invalid bytes become U+FFFD
		shared := p.rarity + spellingCost(text)
		for cell := range strings.Lines(text) {
			if key := headerKey(cell); !isASCII(key) && headers[key] != "" {
				shared -= 20
			}
		}
		for _, alphabet := range p.alphabets {
			cost, letters := shared, []rune(alphabet)
			for _, c := range text {
				cost += p.letterCost(c, letters)
			}
			if cost < lowest {
				name, lowest = p.name, cost
			}
		}
	}
	return name
}

func isCJK(c rune) bool {
	return c == 'ー' || unicode.In(c, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana)
}

// letterCost rates one character. A double-byte character competes with two characters of another code page.
func (p codePage) letterCost(c rune, alphabet []rune) float64 {
	rank := max(slices.Index(alphabet, c), slices.Index(alphabet, unicode.ToLower(c)))
	switch {
	case c < utf8.RuneSelf:
		return 4
	case c == utf8.RuneError || unicode.IsControl(c):
		return 100
	case c >= 'ｦ' && c <= 'ﾟ': // half-width katakana have one byte
		return 8
	case isCJK(c) && (rank >= 0 || (!unicode.In(c, unicode.Han, unicode.Hangul) && p.alphabets[0] == japanese[0])):
		return 6
	case isCJK(c):
		if b, err := encodingNamed(p.name).NewEncoder().String(string(c)); err == nil && b[0] >= p.everyday[0] && b[0] <= p.everyday[1] {
			return 11
		}
		return 18
	case rank >= 0 && strings.ContainsRune(rareInWestern, unicode.ToLower(c)) && p.alphabets[0] == western[0]:
		return 7
	case rank >= 0:
		return 1.5 + math.Log2(float64(rank+3))
	case strings.ContainsRune("’–€°\u00a0\u3000", c):
		return 8
	case slices.ContainsFunc(p.alphabets, func(other string) bool { return strings.ContainsRune(other, unicode.ToLower(c)) }):
		return 7 // a class can have students from many countries
	case (unicode.IsLetter(c) && p.everyday[0] == 0) || unicode.IsMark(c):
		return 10
	}
	return 20
}

// spellingCost rates pairs of letters that names rarely have.
func spellingCost(text string) (cost float64) {
	before := ' '
	for _, c := range text {
		latin := unicode.Is(unicode.Latin, c)
		switch {
		case !unicode.IsLetter(c) || (c < utf8.RuneSelf && before < utf8.RuneSelf):
		case !unicode.IsLetter(before):
			if unicode.IsLower(c) {
				cost += 4
			}
		case latin != unicode.Is(unicode.Latin, before), unicode.IsLower(before) && unicode.IsUpper(c):
			cost += 10
		case strings.ContainsRune("ςךםןףץة", before): // these letters end a word
			cost += 10
		case latin && c >= utf8.RuneSelf && before >= utf8.RuneSelf:
			cost += 3
		case unicode.IsUpper(c):
			cost += 0.7
		}
		before = c
	}
	return cost
}

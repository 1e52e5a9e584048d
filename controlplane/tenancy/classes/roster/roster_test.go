package roster

import (
	"fmt"
	"strings"
	"testing"
)

// listed returns a roster's students as "name|email|username|id", separated by " / ".
func listed(t *testing.T, file string, o Options) string {
	t.Helper()
	r, err := Parse([]byte(file), o)
	if err != nil {
		return err.Error()
	}
	var out []string
	for _, s := range r.Students {
		out = append(out, strings.TrimRight(strings.Join([]string{s.Name, s.Email, s.Username, s.Number}, "|"), "|"))
	}
	return strings.Join(out, " / ")
}

func encoded(t *testing.T, name, text string) string {
	t.Helper()
	out, err := encodingNamed(name).NewEncoder().String(text)
	if err != nil {
		t.Fatal(name, err)
	}
	return out
}

func TestLayouts(t *testing.T) {
	const two = "Aa One|a@x.test / Bb Two|b@x.test"
	for _, c := range []struct{ name, file, want string }{
		{"Google Sheets", "Name,Email\r\nAa One,a@x.test\r\nBb Two,b@x.test", two},
		{"German Excel", "\ufeffKurs 1, Winter;;\r\n;;\r\nName;Vorname;E-Mail\r\nOne;Aa;a@x.test\r\n;;\r\nTwo;Bb;b@x.test\r\nSumme;2;\r\n", two},
		{"separator line", "sep=;\rNombre;Apellido(s);Correo\rAa;One;a@x.test\rBb;Two;b@x.test\r", two},
		{"Moodle participants", "\"First name\",\"Last name\",\"Email address\",Groups\nAa,One,a@x.test,\"A, B\"\nBb,Two,b@x.test,\n", two},
		{"Moodle grades", `"First name",Surname,"ID number",Institution,Department,"Email address","Course total"` +
			"\nAa,One,0071,,,a@x.test,-\n", "Aa One|a@x.test||0071"},
		{"Moodle's suspended students", `"First name","Last name","ID number","Email address",Suspended,"Course total (Real)"` +
			"\nAa,One,,a@x.test,,-\nCc,Three,,c@x.test,Yes,-\nBb,Two,,b@x.test,,-\n", two},
		{"suspended as a status", "Name,Email,Status\nAa One,a@x.test,Active\nCc Three,c@x.test,Suspended\nBb Two,b@x.test,\n", two},
		{"Brightspace", "OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator\n#00246,#aone,One,Aa,#\n#,#btwo,Two,Bb,#\n" +
			"246,aone,One,Aa,#\n", "Aa One||aone|00246 / Bb Two||btwo"},
		{"Canvas", "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7)\n,,,,,Manual Posting\n    Points Possible,,,,,10.00\n" +
			"\"One, Aa\",51,U1001,aone,S1,9\n\"Student, Test\",52,,0f3a9c,S1,\n", "One, Aa||aone|U1001"},
		{"Blackboard", encoded(t, "utf-16le", "\ufeff\"Last Name\"\t\"First Name\"\t\"Username\"\t\"Student ID\"\t\"Availability\"\n"+
			"\"One\"\t\"Aa\"\t\"aone\"\t\"\"\t\"Yes\"\n"), "Aa One||aone"},
		{"Blackboard's dropped students", "Last Name,First Name,Username,Availability\nOne,Aa,aone,Yes\nTwo,Bb,btwo,No\nT_PreviewUser,T,t_previewuser,Yes\n", "Aa One||aone"},
		{"Canvas's roster", "Student Name,Student ID,Student SIS ID,Email\nAa One,51,U1001,a@x.test\nTest Student,52,,\n", "Aa One|a@x.test||U1001"},
		{"Google Classroom", "Last Name,First Name,Email Address,Lab\nDate,,,\"Sep 1, 2026\"\nPoints,,,100\nDate,Aa,a@x.test,88\n", "Aa Date|a@x.test"},
		{"ILIAS", "Rolle/Status,Nachname,Vorname,Anmeldename,E-Mail,Matrikelnummer\nKurstutor,Two,Bb,btwo,b@x.test,\n" +
			"Kursmitglied,One,Aa,aone,a@x.test,123456\n", "Aa One|a@x.test|aone|123456"},
		{"family name first", "名,姓,メールアドレス\n太郎,見本,a@x.test\n", "見本 太郎|a@x.test"},
		{"no header", "Cloud 101\n1,Aa,One,a@x.test\n2,Bb,Two,b@x.test\n", two},
		{"a role is no header", "Aa One,Student,20001\nBb Two,Student,20002\n", "Aa One|||20001 / Bb Two|||20002"},
		{"a name is no header", "Aa,One\nBb,Ho\nCc,Three\n", "Aa One / Bb Ho / Cc Three"},
		{"unknown language", "Jina;Barua pepe\nAa One;a@x.test\nBb Two;b@x.test\n", two},
		{"only names", "Name\nOne, Aa\nTwo, Bb\n", "One, Aa / Two, Bb"},
		{"mailboxes", "Aa One <a@x.test>\nBb Two <b@x.test>\n", two},
		{"row numbers", "ID,Name,Email\n1,Aa One,a@x.test\n2,Bb Two,b@x.test\n", two},
		{"typed", "name , e-mail\n \"Aa  One\" , a@x.test\u200b\nBb\u00a0Two, mailto:b@x.test\n", two},
		{"joined files", "Name,Email\nAa One,a@x.test\n\ufeffName,Email\nAa One,A@x.test\nBb Two,b@x.test\n", two},
		{"namesakes", "Name,Email\nAa One,a@x.test\nAa One,b@x.test\nCc Three,\n", "Aa One|a@x.test / Aa One|b@x.test / Cc Three"},
		{"formatted IDs", "Name;Student ID\nAa;=\"0012\"\nBb;1.234.567\nCc;7654.0\n", "Aa|||0012 / Bb|||1234567 / Cc|||7654"},
	} {
		if got := listed(t, c.file, Options{}); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// The files have no header, so only the words reveal the encoding. They are place names and placeholders.
func TestEncodingsAreDetected(t *testing.T) {
	for _, c := range [][2]string{
		{"utf-8 utf-16le utf-16be", "Köln/Москва/東京"},
		{"windows-1252 macintosh ibm850", "Köln/Düsseldorf/Orléans/Málaga"},
		{"windows-1252", "Tromsø/São Paulo/Logroño/Genève/Besançon/Umeå"},
		{"windows-1252", "Zürich"},
		{"windows-1250 iso-8859-2", "Łódź/Gdańsk/Oświęcim/Elbląg"},
		{"windows-1250", "Plzeň/České Budějovice/Třebíč"},
		{"windows-1254", "İzmir/Eskişehir/Aydın/Muğla"},
		{"windows-1257", "Rīga/Liepāja/Cēsis/Ķekava"},
		{"windows-1251 koi8-r ibm866", "Пример Первый/Образец Второй"},
		{"windows-1251", "КИЇВ/ЛЬВІВ/ПОЛТАВА"},
		{"windows-1253", "Αθήνα/Θεσσαλονίκη/Βόλος"},
		{"windows-1255", "פלוני אלמוני/ירושלים/חיפה"},
		{"windows-1256", "فلان الفلاني/القاهرة/بيروت"},
		{"windows-874", "กรุงเทพ/เชียงใหม่/ขอนแก่น"},
		{"shift_jis euc-jp", "見本 太郎/見本 花子/テスト"},
		{"gbk", "张三/李四/王五"},
		{"big5", "張三/李四/王五"},
		{"euc-kr", "홍길동/아무개/김모"},
	} {
		var file string
		var want []string
		for i, name := range strings.Split(c[1], "/") {
			file += fmt.Sprintf("%s;s%d@x.test\r\n", name, i)
			want = append(want, fmt.Sprintf("%s|s%d@x.test", name, i))
		}
		for name := range strings.FieldsSeq(c[0]) {
			if got := listed(t, encoded(t, name, file), Options{}); got != strings.Join(want, " / ") {
				t.Errorf("%s in %s was read as %s", c[1], name, got)
			}
		}
	}
}

func TestOptionsOverrideTheDetection(t *testing.T) {
	file := encoded(t, "iso-8859-5", "Xx,Yy,Zz\nПервый,Группа,Пример\n")
	if got := listed(t, file, Options{Encoding: "ISO-8859-5", Columns: []string{"last", "-", "first"}, Skip: 1}); got != "Пример Первый" {
		t.Error(got)
	}
}

func TestErrorsNameTheCause(t *testing.T) {
	var crowd strings.Builder
	for i := range MaxStudents + 1 {
		fmt.Fprintf(&crowd, "s%d@x.test\n", i)
	}
	for _, c := range [][2]string{
		{"PK\x03\x04\x14\x00", ".xlsx"},
		{"\x89PNG\r\n\x1a\n\x01\x02", "not text"},
		{"", "no students"},
		{"Name,Email\n,\n", "no students"},
		{"1,2\n3,4\n", "no column has names"},
		{"Name,Email\n\nAa,a.x.test\n", `line 3: "a.x.test" in column 2 is not an email address`},
		{"Name,Email\nAa,a@x.test\nBb,a@x.test\n", "lines 2 and 3 have the same email address"},
		{"Name,Email\n\"Aa,a@x.test\nBb,b@x.test\n", "line 2 has a quotation mark"},
		{"Name,Email\nAa,a@x.test\nBb;b@x.test\n", "line 3: \"Bb;b@x.test\" has several values"},
		{"Name;Student ID\nAa;2,02E+11\n", "rounded the student ID"},
		{"Name\nKöln\nZürich\nM\xfcnchen\n", "line 4 has a character that is not valid utf-8"},
		{"Name\n" + strings.Repeat("x", 300), "longer than 254"},
		{crowd.String(), "at most 1000 students"},
		{strings.Repeat("x", MaxBytes+1), "larger than 2 MiB"},
	} {
		if got := listed(t, c[0], Options{}); !strings.Contains(got, c[1]) {
			t.Errorf("%.40q: got %.200q, want %q", c[0], got, c[1])
		}
	}
}

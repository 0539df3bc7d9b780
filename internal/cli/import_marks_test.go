package cli_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// These tests bring rows that need no answer: those of a named register, of a plain file of places, and under public: yes.
// That ends when somebody has marked something in them, or the town has decided otherwise.

const toolHeads = "year,agency,tool_name,tool_desc_brief,date_use,vendor_name,identifying_info"

func toolRow(name string) string {
	return "2025,Parks," + name + ",It plans the work of " + name + ".,2020,Tarvex,No"
}

// waysOfRegister publish list.csv by its format's name, and return the last command.
var waysOfRegister = map[string]func(f *folders, args ...string) ran{
	"update": func(f *folders, args ...string) ran {
		return f.sign(append([]string{"import", "nyc-local-law-35", "list.csv", "--update", "--reason", "The yearly review."}, args...)...)
	},
	"drafts": func(f *folders, args ...string) ran {
		run(f.t, append([]string{"import", "nyc-local-law-35", "list.csv", "--out", "drafts"}, args...)...).exit(f.t, 0)
		return f.sign("publish", "drafts")
	},
}

func TestARegistersFileWithAdditionsNeedsAnAnswer(t *testing.T) {
	plain := toolHeads + "\n" + toolRow("Mower") + "\n"
	for way, publish := range waysOfRegister {
		t.Run(way, func(t *testing.T) {
			f := startFolders(t)
			for _, file := range []string{
				toolHeads + ",For website\n" + toolRow("Mower") + ",Y\n" + toolRow("Tracker") + ",N\n",
				"CONFIDENTIAL tools,,,,,,\n" + plain,
				plain + "\n* These are not for publication.,,,,,,\n",
			} {
				write(t, f.away(), "list.csv", []byte(file))
				publish(f).exit(t, 2, "nobody has said which rows")
				f.wantRecords(0)
			}

			write(t, f.away(), "list.csv", []byte(toolHeads+",For website\n"+toolRow("Mower")+",\n"))
			publish(f).exit(t, 0)
			f.wantRecords(1)
		})
	}
}

func TestATownsNoesHoldForEachFileOfThatRegister(t *testing.T) {
	const columns = "columns: {year: unused, agency: accountable, tool_name: name, tool_desc_brief: summary, date_use: start, identifying_info: unused, "
	// The next file has only a new row. It lacks a used column, and has the register's other header for one.
	next := "year,agency,tool_name,tool_desc,vendor_name,identifying_info\n2025,Parks,Tracker,It follows vans.,Tarvex,No\n"

	for name, c := range map[string]struct{ mapping, private string }{
		"a column":             {"public: yes\n" + columns + "vendor_name: unused}\n", "Tarvex"},
		"a renamed column":     {"public: yes\n" + strings.Replace(columns, "summary", "unused", 1) + "vendor_name: vendor}\n", "It follows vans"},
		"a yes for each row":   {"public: ask\n", "Tracker"},
		"a rule without a row": {"public: {column: date_use, yes: ['2020']}\n", "Tracker"},
	} {
		for way, publish := range waysOfRegister {
			t.Run(name+"/"+way, func(t *testing.T) {
				f := startFolders(t)
				write(t, ".", "list.csv", []byte(toolHeads+"\n"+toolRow("Mower")+"\n"))
				waysOfRegister["update"](f, append(mappingFlag(t, c.mapping), "--confirm", "all")...).exit(t, 0)

				write(t, f.away(), "list.csv", []byte(next))
				if r := publish(f); r.code == 0 {
					f.wantSupplier("dep/2", c.private, false)
				} else {
					r.exit(t, 2)
					f.wantRecords(1)
				}
			})
		}
	}
}

func TestASecondFileOfAPublicRegisterNeedsNoAnswer(t *testing.T) {
	f := startFolders(t)
	for way, publish := range waysOfRegister {
		write(t, f.away(), "list.csv", []byte(toolHeads+"\n"+toolRow("Planner of "+way)+"\n"))
		publish(f).exit(t, 0)
	}
	f.wantRecords(2)
}

func TestAPlainFileOfPlacesThatMarksSomeNeedsAnAnswer(t *testing.T) {
	const heads, market, refuge = "Location,Latitude,Longitude\n", "Market,52.3731,4.8926\n", "Refuge,52.3611,4.8811\n"
	const placemarks = `<kml><Document><Placemark><name>Market</name><Point><coordinates>4.8926,52.3731</coordinates></Point></Placemark>
<Placemark><name>Refuge</name><visibility>0</visibility><Point><coordinates>4.8811,52.3611</coordinates></Point></Placemark></Document></kml>`
	f := startFolders(t)
	publish := func(name, content string) ran {
		write(t, f.away(), name, []byte(content))
		return f.sign("publish", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: "+name))))
	}

	for name, content := range map[string]string{
		"title.csv":    "Confidential list of cameras,,\n" + heads + market + refuge,
		"divider.csv":  heads + market + "COVERT - DO NOT PUBLISH,,\n" + refuge,
		"footnote.csv": heads + market + refuge + "\n* Do not publish the refuge.,,\n",
		"unticked.kml": placemarks,
	} {
		publish(name, content).exit(t, 2, "nobody has said which rows")
	}
	f.wantRecords(0)
	publish("open.csv", "Street cameras in 2026,,\n"+heads+market).exit(t, 0)
}

func fillSheet(t *testing.T, book *excelize.File, sheet string, lines ...string) {
	t.Helper()
	for i, line := range lines {
		must(t, book.SetSheetRow(sheet, fmt.Sprint("A", i+1), new(strings.Split(line, ","))))
	}
}

// markedBooks returns workbooks with some lines of CSV, of which each may say in another way that a row is private.
func markedBooks(t *testing.T, heads, open, secret string) (books [][]byte) {
	t.Helper()
	for _, mark := range []func(*excelize.File) error{
		func(book *excelize.File) error { return book.SetSheetName("Sheet1", "Confidential") },
		func(book *excelize.File) error {
			return book.AddComment("Sheet1", excelize.Comment{Cell: "A2", Text: "Ask the police first."})
		},
		func(book *excelize.File) error {
			_, err := book.NewSheet("Declined")
			fillSheet(t, book, "Declined", heads, secret)
			return err
		},
	} {
		book := excelize.NewFile()
		fillSheet(t, book, "Sheet1", heads, open)
		must(t, mark(book))
		content, err := book.WriteToBuffer()
		must(t, err)
		books = append(books, content.Bytes())
	}
	return books
}

func TestAWorkbookThatMayMarkRowsNeedsAnAnswer(t *testing.T) {
	f := startFolders(t)
	for _, book := range markedBooks(t, toolHeads, toolRow("Mower"), toolRow("Tracker")) {
		write(t, f.away(), "list.xlsx", book)
		f.sign("import", "nyc-local-law-35", "list.xlsx", "--update", "--reason", "The yearly review.").exit(t, 2, "nobody has said which rows")
	}
	for _, book := range markedBooks(t, "Location,Latitude,Longitude", "Market,52.3731,4.8926", "Refuge,52.3611,4.8811") {
		write(t, f.away(), "list.xlsx", book)
		f.sign("publish", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: list.xlsx")))).exit(t, 2, "nobody has said which rows")
	}
	f.wantRecords(0)
}

func TestALaterRowThatIsMarkedWaitsForItsOwnYes(t *testing.T) {
	const heads, mower, tracker = "Name,Description,Status", "Mower,It plans the mowing.,In use", "Tracker,It follows vans.,In use"
	commented := excelize.NewFile()
	fillSheet(t, commented, "Sheet1", heads, mower, tracker)
	must(t, commented.AddComment("Sheet1", excelize.Comment{Cell: "B3", Text: "Ask the police first."}))
	book, err := commented.WriteToBuffer()
	must(t, err)

	for name, file := range map[string]string{
		"a comment":  book.String(),
		"a heading":  strings.Join([]string{heads, mower, "CONFIDENTIAL - do not publish,,", tracker}, "\n"),
		"a note":     strings.Join([]string{heads, mower, tracker, "", "* The tracker is not for publication.,,"}, "\n"),
		"its status": strings.Join([]string{heads, mower, strings.Replace(tracker, "In use", "Confidential", 1)}, "\n"),
	} {
		t.Run(name, func(t *testing.T) {
			f := startFolders(t)
			f.job(heads+"\n"+mower+"\n").exit(t, 0)
			f.bareJob(file, "--confirm", "all").exit(t, 2, "Tracker")
			f.bareJob(file, "--confirm", "all").exit(t, 2, "Tracker") // The mark is no longer new.
			f.wantRecords(1)
		})
	}
}

func TestATitleThatATableAlwaysHadHoldsNoRow(t *testing.T) {
	const first = "Internal register,,\nName,Description,Status\nMower,It plans the mowing.,In use\n"
	f := startFolders(t)
	f.job(first).exit(t, 0)
	f.bareJob(first+"Sweeper,It plans the sweeping.,In use\n").exit(t, 0)
	f.wantRecords(2)
}

func TestAChangedRowThatIsMarkedWaitsForItsOwnYes(t *testing.T) {
	const heads, sweeper = "Name,Description,Status,Covert,Cleared,Classification\n", "Sweeper,It plans the sweeping.,In use,No,Yes,Public\n"
	const columns = "columns: {Name: name, Description: summary, Status: status, Covert: unused, Cleared: unused, Classification: unused}\n"
	publish := func(t *testing.T) *folders {
		t.Helper()
		f := startFolders(t)
		f.bareJob(heads+"Mower,It plans the mowing.,In use,No,Yes,Public\n"+sweeper, mappingFlag(t, "public: yes\n"+columns)...).exit(t, 0)
		return f
	}

	for _, file := range []string{
		heads + "Mower,It watches Tarvex.,In use,Yes,Yes,Public\n" + sweeper,
		heads + "Mower,It watches Tarvex.,In use,No,Yes - do not publish yet,Public\n" + sweeper,
		heads + "Mower,It watches Tarvex.,In use,No,No,Public\n" + sweeper,
		heads + "Mower,It watches Tarvex.,In use,No,Yes,Police only\n" + sweeper,
		heads + "Mower,It watches Tarvex.,Confidential,No,Yes,Public\n" + sweeper,
		heads + "Mower,DO NOT PUBLISH - It watches Tarvex.,In use,No,Yes,Public\n" + sweeper,
		"Confidential,,,,,\n" + heads + "Mower,It watches Tarvex.,In use,No,Yes,Public\n" + sweeper,
	} {
		t.Run("", func(t *testing.T) {
			f := publish(t)
			f.bareJob(file, "--confirm", "all").exit(t, 2, "Mower")
			f.bareJob(file, "--confirm", "all").exit(t, 2, "Mower")
			f.wantSupplier("dep/1", "Tarvex", false)
		})
	}

	f := publish(t)
	f.bareJob(heads+"Mower,We do not publish its plans.,In use,No,Yes,Public\n"+sweeper).exit(t, 0)
	f.wantSupplier("dep/1", "its plans", true)
}

func TestAPlaceThatKeepsOnlyItsIDMayBeAWithheldOne(t *testing.T) {
	const open = "Camera ID,Location,Latitude,Longitude\nC-1,Market,52.3731,4.8926\n"
	f := startFolders(t)
	asCameras := append(mappingFlag(t, "public: yes\nrows: places\ntype: camera_system\nname: Street cameras\n"), "--as", "cameras")
	f.job(open+"C-2,Bridge,52.3702,4.8952\n", asCameras...).exit(t, 0)
	withheld := camerasWith("sites: {label: Refuge}\nwithheld: {field_path: deployment.sites, reason: security}")
	f.sign("publish", write(t, ".", "covert.yaml", []byte(withheld))).exit(t, 0)

	f.job(open+"C-2,Refuge,52.3611,4.8811\n", append(asCameras, "--confirm", "all")...).exit(t, 2, "withh")
	f.wantSupplier("dep/1", "Refuge", false)
}

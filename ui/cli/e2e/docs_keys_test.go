package e2e

// keyStories do in the terminal UI what a page's prose tells the reader to do, in the folder and the cloud of that page.
var keyStories = map[string]func(*shell, *screen){
	"tutorial": func(sh *shell, s *screen) {
		s.command("cd '" + sh.dir + "' && reclaim")
		s.shows("shop")
		for _, edit := range [][2]string{{"30", "45"}, {"45", "30"}} {
			from, to := edit[0], edit[1]
			if output, exit := sh.run("sed -i.old 's/Timeout: " + from + "/Timeout: " + to + "/' shop.yaml"); exit != 0 {
				sh.t.Fatal(output)
			}
			s.shows("shop.yaml changed after")
			s.key("P", from+" → "+to)
			s.confirms()
			s.shows("deployed: ")
		}
		s.press("C-c")
		s.restored(0)
	},
}

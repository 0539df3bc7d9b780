//go:build ignore

// This program writes land.txt from the npm package world-atlas:
//
//	npm pack world-atlas@2.0.2 && tar xzf world-atlas-2.0.2.tgz
//	go run land_generate.go package >land.txt
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// topology is the part of TopoJSON that land-110m.json uses.
type topology struct {
	Transform struct{ Scale, Translate [2]float64 }
	Arcs      [][][2]float64 // each position is a step from the one before
	Objects   struct {
		Land struct{ Geometries []struct{ Arcs [][][]int } }
	}
}

const head = `The land of Natural Earth (naturalearthdata.com) at 1:110 million, which is in the public domain,
without Antarctica. Each line is a ring of longitudes and latitudes in tenths of a degree.
land_generate.go made it from land-110m.json of the npm package world-atlas 2.0.2, which has this licence:

`

func main() {
	read := func(name string) []byte {
		b, err := os.ReadFile(filepath.Join(os.Args[1], name))
		if err != nil {
			log.Fatal(err)
		}
		return b
	}
	var t topology
	if err := json.Unmarshal(read("land-110m.json"), &t); err != nil {
		log.Fatal(err)
	}

	for line := range strings.Lines(head + string(read("LICENSE"))) {
		fmt.Println(strings.TrimSpace("# " + line))
	}
	for _, polygon := range t.Objects.Land.Geometries[0].Arcs {
		for _, arcs := range polygon {
			if ring := t.ring(arcs); ring[0][1] > -600 {
				fmt.Println(strings.NewReplacer("[", "", "]", "").Replace(fmt.Sprint(ring)))
			}
		}
	}
}

// ring joins arcs. Where it crosses the antimeridian, its longitudes go on beyond 180 degrees.
func (t *topology) ring(arcs []int) (ring [][2]int) {
	for _, n := range arcs {
		var arc [][2]int
		var x, y float64
		for _, step := range t.Arcs[max(n, ^n)] {
			x += step[0]
			y += step[1]
			longitude := x*t.Transform.Scale[0] + t.Transform.Translate[0]
			latitude := y*t.Transform.Scale[1] + t.Transform.Translate[1]
			arc = append(arc, [2]int{int(math.Round(10 * longitude)), int(math.Round(10 * latitude))})
		}
		if n < 0 {
			slices.Reverse(arc)
		}
		ring = append(ring, arc...)
	}

	for i := 1; i < len(ring); i++ {
		ring[i][0] = ring[i-1][0] + int(math.Remainder(float64(ring[i][0]-ring[i-1][0]), 3600))
	}
	return slices.Compact(ring)
}

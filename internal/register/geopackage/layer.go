package geopackage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/table"
)

// timeLimit ends a query that a file makes endless. A sound layer of table.MaxRows takes seconds.
const timeLimit = 2 * time.Minute

const saveAs = "GeoJSON or CSV"

var errDamaged = errors.New("the GeoPackage is damaged or cut short; export the layer again")

// damaged adds what a library has found to errDamaged. It returns nil for nil.
func damaged(cause error) error {
	if cause == nil {
		return nil
	}
	return fmt.Errorf("%w (%s)", errDamaged, clip(cause.Error()))
}

// Read gives the layer that into chooses to it. It is table.Options.ReadGeoPackage.
func Read(data []byte, into *table.Layer) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeLimit)
	defer cancel()

	err := read(ctx, data, into)
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("the GeoPackage takes longer to read than the limit of %v; export the layer again", timeLimit)
	}
	return err
}

func read(ctx context.Context, data []byte, into *table.Layer) error {
	db, err := openDatabase(ctx, data)
	if err != nil {
		return err
	}
	defer db.close()

	names, err := db.layerNames(ctx)
	if err != nil {
		return err
	}
	name, err := into.Choose(names)
	if err != nil {
		return err
	}

	fields, err := db.fields(ctx, name)
	if err != nil {
		return err
	}
	if fields == nil {
		return &table.RefusedError{Kind: fmt.Sprintf("a GeoPackage whose layer %q is a view or is missing", clip(name)), SaveAs: saveAs}
	}
	if err := db.addLegends(ctx, name, fields); err != nil {
		return err
	}
	geometry, crs, err := db.geometryOf(ctx, name, fields)
	if err != nil {
		return err
	}

	attributes := slices.Clone(fields)
	if geometry != "" {
		at := indexOf(fields, geometry)
		attributes = slices.Delete(attributes, at, at+1)
	}
	into.Describe(attributes, crs)

	var columns []string
	for _, f := range attributes {
		columns = append(columns, f.Name)
	}
	if geometry != "" {
		columns = append(columns, geometry)
	}
	return db.addFeatures(ctx, selectAll(name, fields, columns), len(attributes), into)
}

// addFeatures runs a query whose rows have some attributes, and then perhaps a geometry.
func (db *database) addFeatures(ctx context.Context, query string, attributes int, into *table.Layer) error {
	cells := make([]string, attributes)
	return db.each(ctx, query, func(row []any) (err error) {
		for i := range cells {
			if cells[i], err = textOf(row[i]); err != nil {
				return err
			}
		}

		shape := ""
		if blob, _ := row[len(row)-1].([]byte); len(row) > attributes && len(blob) > 0 {
			if shape, err = shapeOf(blob); err != nil {
				return err
			}
		}
		return into.Add(cells, shape)
	})
}

func (db *database) layerNames(ctx context.Context) ([]string, error) {
	contents, err := db.columns(ctx, "gpkg_contents", "table_name", "data_type")
	if err != nil {
		return nil, err
	}

	var names []string
	for _, row := range contents {
		isTable := slices.Contains([]string{"features", "attributes", "aspatial"}, row[1])
		if isTable && row[0] != "layer_styles" { // QGIS keeps its colours there.
			names = append(names, row[0])
		}
	}
	if names == nil {
		return nil, &table.RefusedError{Kind: "a SQLite database or a GeoPackage without a layer of features", SaveAs: saveAs}
	}
	return names, nil
}

// geometryOf returns the column that has a layer's shapes, or "", and its system as table.Table.CRS has it.
func (db *database) geometryOf(ctx context.Context, layer string, fields []table.Field) (column, crs string, err error) {
	all, err := db.columns(ctx, "gpkg_geometry_columns", "table_name", "column_name", "srs_id")
	i := slices.IndexFunc(all, func(row []string) bool { return strings.EqualFold(row[0], layer) })
	if err != nil || i < 0 {
		return "", "", err
	}
	if indexOf(fields, all[i][1]) < 0 {
		return "", "", errDamaged
	}
	crs, err = db.crs(ctx, all[i][2])
	return all[i][1], crs, err
}

func (db *database) crs(ctx context.Context, id string) (string, error) {
	all, err := db.columns(ctx, "gpkg_spatial_ref_sys", "srs_id", "organization", "organization_coordsys_id", "definition")
	i := slices.IndexFunc(all, func(row []string) bool { return row[0] == id })
	if err != nil || i < 0 {
		return "", err
	}

	code, described := all[i][1]+":"+all[i][2], all[i][3]
	switch system, err := coordinates.Lookup(code); {
	case err == nil:
		return system.Code, nil
	case strings.Contains(described, "[") && !strings.Contains(described, `["Undefined`):
		return coordinates.FromWKT(described), nil
	case strings.EqualFold(all[i][1], "EPSG"):
		return clip(code), nil
	}
	return "", nil
}

// addLegends reads the Schema extension, into which programs export aliases and coded values.
func (db *database) addLegends(ctx context.Context, layer string, fields []table.Field) error {
	constraints, err := db.columns(ctx, "gpkg_data_column_constraints", "constraint_name", "constraint_type", "value", "description")
	if err != nil {
		return err
	}
	domains := map[string]map[string]string{}
	for _, row := range constraints {
		if domains[row[0]] == nil {
			domains[row[0]] = map[string]string{}
		}
		if row[1] == "enum" {
			domains[row[0]][row[2]] = row[3]
		}
	}

	columns, err := db.columns(ctx, "gpkg_data_columns", "table_name", "column_name", "title", "name", "constraint_name")
	for _, row := range columns {
		if !strings.EqualFold(row[0], layer) {
			continue
		}
		if i := indexOf(fields, row[1]); i >= 0 {
			fields[i].Alias = cmp.Or(row[2], row[3])
			fields[i].Codes = domains[row[4]]
		}
	}
	return err
}
